//! The Practice page, as a student uses it.

use quorarium_core::tools::practice::find_family;
use quorarium_core::tools::practice::problem::Problem;
use thirtyfour::prelude::*;

use crate::course::lesson;
use crate::harness::Browser;
use crate::page::Page;

const ADDRESS: &str = "#/practice/raft-election?seed=7";

/// Answers every part correctly, except the one that is `wrong`, and presses Check.
async fn answer(page: &Page, problem: &Problem, wrong: Option<usize>) -> WebDriverResult<()> {
    for (index, part) in problem.parts.iter().enumerate() {
        let choice = (part.answer + usize::from(wrong == Some(index))) % part.choices.len();
        page.press(&format!("#part-{index} .pick:nth-child({})", choice + 1)).await?;
    }
    page.press_labeled(".onward button", "Check").await?;
    page.until("the score", "document.querySelector('.score')").await
}

/// Presses a button that leads to another problem, and returns that problem.
async fn go_on(page: &Page, button: &str) -> WebDriverResult<Problem> {
    page.press_button(button).await?;
    page.until("the next problem", "document.querySelector('.pick')").await?;
    let address: String = page.evaluate("return location.hash").await?.convert()?;
    let (family, query) = address["#/practice/".len()..].split_once("?seed=").expect("a seed");
    let seed = query.trim_end_matches("&review=1").parse().expect("a number");
    Ok(find_family(family).expect("a family").problem(seed).expect("a problem"))
}

#[test]
fn a_missed_problem_is_explained_and_asked_again() {
    let Some(browser) = Browser::open() else { return };
    let problem = find_family("raft-election").unwrap().problem(7).unwrap();
    browser.run(async |page| {
        page.emulate(&[("prefers-reduced-motion", "reduce")]).await?;
        page.open(ADDRESS).await?;
        answer(page, &problem, Some(1)).await?;
        page.sees(".part.wrong", &problem.parts[1].explanation).await?;
        assert_eq!(page.accessibility_violations().await?, [""; 0]);

        page.press(".wrong .show-me").await?;
        page.sees(".story-words", &problem.parts[1].label).await?;
        page.press(".story-play").await?;
        page.sees(".story-controls", "Open in lab").await?;
        page.press_button("Back to the problem").await?;
        page.sees("#part-1.wrong", "Incorrect").await?;
        page.press_labeled(".summing button", "Can this happen?").await?;
        page.sees(".question-list", "Who can win the next election?").await?;
        page.press_button("Back to the problem").await?;
        let review = lesson(find_family("raft-election").unwrap().lesson);
        page.press_labeled(".summing a", &review.title).await?;
        page.sees("title", &review.title).await?;

        page.open(ADDRESS).await?;
        page.sees(".missed", "1 missed problem").await?;
        answer(page, &problem, None).await?;
        page.sees(".progress", "doesn't count").await?;
        assert_eq!(page.count(".curriculum .squares .on").await?, 0);

        for button in ["Start a mixed review", "Next problem"] {
            let other = go_on(page, button).await?;
            assert_ne!(other, problem);
            answer(page, &other, None).await?;
        }
        assert_eq!(go_on(page, "Next problem").await?, problem);
        answer(page, &problem, None).await?;
        assert_eq!(page.count(".curriculum .squares .on").await?, 3);
        assert_eq!(page.count(".missed").await?, 0);
        page.assert_no_console_errors().await
    });
}

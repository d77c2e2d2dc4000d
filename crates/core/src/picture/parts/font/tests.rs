//! Fitting and wrapping. `tests/content/pictures/fonts.rs` compares the widths with the font files.

use super::Font;

#[test]
fn a_text_is_cut_only_as_far_as_necessary() {
    let cuts = [792, 791, 648, 72, 71].map(|room| Font::CODE.fit("put foo bar", room));
    assert_eq!(cuts, ["put foo bar", "put foo b…", "put foo…", "…", ""]);
    assert_eq!(Font::LABEL.fit("illicit", 400), "illicit");
    assert_eq!(Font::LABEL.fit("WWWWWWW", 400), "WW…");
}

#[test]
fn lines_fit_in_any_script() {
    assert_eq!(Font::CODE.wrap("a log is replicated", 432), ["a log", "is", "replic", "ated"]);
    assert_eq!(Font::CODE.wrap_words("is replicated", 432), ["is", "replicated"]);
    assert_eq!(Font::CODE.wrap("领导者选举", 360), ["领导者", "选举"]);
    assert_eq!(Font::LABEL.wrap("да", 0), ["д", "а"]);
    assert_eq!(Font::LABEL.width("e\u{301}"), Font::LABEL.width("é"));
}

#[test]
fn chinese_wraps_between_characters_and_keeps_its_punctuation() {
    let four_characters = Font::LABEL.width("多数派已");
    let wrap = |text: &str| Font::LABEL.wrap_words(text, four_characters);
    assert_eq!(wrap("多数派已确认"), ["多数派已", "确认"]);
    assert_eq!(wrap("已经提交。继续"), ["已经提", "交。继续"]);
    assert_eq!(wrap("领导者（过期）"), ["领导者", "（过期）"]);
    assert_eq!(wrap("发送 RequestVote。"), ["发送", "RequestVote。"]);
}

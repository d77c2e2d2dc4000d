//! A student's answers to one problem.

use quorarium_core::tools::practice::problem::Problem;

/// In an address, each choice is one digit in this base, and this sign stands for a part without an answer.
const RADIX: u32 = 36;
const BLANK: char = '-';

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Attempt {
    /// The index of the choice for each part.
    pub choices: Vec<Option<usize>>,
    /// True while the right answers are shown.
    pub is_revealed: bool,
}

impl Attempt {
    pub fn new(problem: &Problem) -> Attempt {
        Attempt { choices: vec![None; problem.parts.len()], is_revealed: false }
    }

    /// Restores a revealed attempt from its [`Attempt::code`], or returns `None` if the code does not fit the problem.
    pub fn restore(problem: &Problem, code: &str) -> Option<Attempt> {
        let mut attempt = Attempt::new(problem);
        for (part, sign) in code.chars().enumerate().filter(|(_, sign)| *sign != BLANK) {
            attempt.choose(problem, part, sign.to_digit(RADIX)? as usize);
        }
        (attempt.code() == code).then_some(Attempt { is_revealed: true, ..attempt })
    }

    /// The choices, as an address holds them.
    pub fn code(&self) -> String {
        let digit = |choice: usize| char::from_digit(choice as u32, RADIX);
        self.choices.iter().map(|choice| choice.and_then(digit).unwrap_or(BLANK)).collect()
    }

    /// Answers a part, unless the answers are already shown.
    pub fn choose(&mut self, problem: &Problem, part: usize, choice: usize) {
        if !self.is_revealed && problem.parts.get(part).is_some_and(|it| choice < it.choices.len())
        {
            self.choices[part] = Some(choice);
        }
    }

    /// The first part that has no answer.
    pub(crate) fn first_blank(&self) -> Option<usize> {
        self.choices.iter().position(Option::is_none)
    }

    /// The parts that do not have the right answer.
    pub fn mistakes(&self, problem: &Problem) -> Vec<usize> {
        let is_wrong = |part: &usize| self.choices[*part] != Some(problem.parts[*part].answer);
        (0..self.choices.len()).filter(is_wrong).collect()
    }
}

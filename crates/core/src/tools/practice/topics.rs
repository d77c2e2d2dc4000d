//! The names of the families, for the search, the lessons and the embed studio. They are copied out at compile time, because
//! code that refers to a [`super::Family`] has to be downloaded together with every generator.

use super::{Family, Group};

/// The id, the group and the title of each family, in the order of [`super::families`].
pub const TOPICS: [(&str, Group, &str); COUNT] = {
    let mut topics = [("", Group::Foundations, ""); COUNT];
    let mut at = 0;
    while at < COUNT {
        let family = nth(at);
        topics[at] = (family.id, family.group, family.title);
        at += 1;
    }
    topics
};

/// The lesson of each family, in the same order.
const LESSONS: [&str; COUNT] = {
    let mut lessons = [""; COUNT];
    let mut at = 0;
    while at < COUNT {
        lessons[at] = nth(at).lesson;
        at += 1;
    }
    lessons
};

/// The address and the English title of each topic that a built-in lesson teaches.
pub fn taught_in(lesson: &str) -> impl Iterator<Item = (String, &'static str)> {
    let taught = TOPICS.into_iter().zip(LESSONS).filter(move |(_, teacher)| *teacher == lesson);
    taught.map(|((id, _, title), _)| (format!("#/practice/{id}"), title))
}

/// The family at this position. Call it only at compile time.
const fn nth(mut at: usize) -> &'static Family {
    let mut group = 0;
    while at >= Group::ALL[group].families().len() {
        at -= Group::ALL[group].families().len();
        group += 1;
    }
    &Group::ALL[group].families()[at]
}

const COUNT: usize = {
    let (mut group, mut count) = (0, 0);
    while group < Group::ALL.len() {
        (group, count) = (group + 1, count + Group::ALL[group].families().len());
    }
    count
};

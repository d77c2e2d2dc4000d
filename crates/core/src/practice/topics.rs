//! The names of the families, for the search and the embed studio. They are copied out at compile time, because code that
//! refers to a [`super::Family`] has to be downloaded together with every generator.

use super::Group;

/// The id, the group and the title of each family, in the order of [`super::families`].
pub const TOPICS: [(&str, Group, &str); COUNT] = {
    let mut topics = [("", Group::Foundations, ""); COUNT];
    let (mut group, mut filled) = (0, 0);
    while group < Group::ALL.len() {
        let mut rest = Group::ALL[group].families();
        while let [family, later @ ..] = rest {
            topics[filled] = (family.id, family.group, family.title);
            (rest, filled) = (later, filled + 1);
        }
        group += 1;
    }
    topics
};

const COUNT: usize = {
    let (mut group, mut count) = (0, 0);
    while group < Group::ALL.len() {
        (group, count) = (group + 1, count + Group::ALL[group].families().len());
    }
    count
};

//! The page that all places share: the lab that one place hands to the next, and the embed that the page may be.

use super::host::HostProp;
use super::state::LabState;
use crate::link::Query;
use crate::link::lesson_source::LessonSource;
use std::cell::RefCell;
use std::rc::Rc;

/// The place that a lab is handed to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Destination {
    /// A lab of its protocol.
    Lab,
    /// The lesson with this address.
    Lesson(String),
}

/// The page. Every place has a clone of it.
#[derive(Clone, Default)]
pub struct Page {
    /// A slot, since the state of a lab cannot be cloned.
    handover: Rc<RefCell<Option<(Destination, LabState)>>>,
    embedding: Option<Embedding>,
}

/// An embed around a lesson.
#[derive(Clone)]
pub struct Embedding {
    /// Puts the embed around a host.
    pub wrap: fn(HostProp) -> HostProp,
    /// The embed's own parameters in every address.
    pub query: String,
}

impl PartialEq for Page {
    fn eq(&self, other: &Page) -> bool {
        let query = |page: &Page| page.embedding.as_ref().map(|embedding| embedding.query.clone());
        Rc::ptr_eq(&self.handover, &other.handover) && query(self) == query(other)
    }
}

impl Page {
    /// The same page as an embed, or as none.
    pub fn embedded(&self, embedding: Option<Embedding>) -> Page {
        Page { handover: self.handover.clone(), embedding }
    }

    /// Hands a lab over; the place that is opened next may take it.
    pub fn hand_over(&self, to: Destination, state: LabState) {
        self.handover.replace(Some((to, state)));
    }

    /// The lab that was handed over to this place, if any. One that is not taken is gone.
    pub fn take_over(&self, to: &Destination, protocol: &str) -> Option<LabState> {
        let (meant, state) = self.handover.take()?;
        (meant == *to && state.run.session().protocol() == protocol).then_some(state)
    }

    /// A host inside the embed, if there is one.
    pub fn wrap(&self, host: HostProp) -> HostProp {
        match &self.embedding {
            Some(embedding) => (embedding.wrap)(host),
            None => host,
        }
    }

    /// The parameters of a query without those of the embed.
    pub fn without_embedding(&self, query: &str) -> String {
        let own = self.embedding.as_ref().map_or("", |embedding| &embedding.query);
        let (own, mut query) = (Query::parse(own), Query::parse(query));
        query.take(&|parameter| own.parameters().contains(parameter));
        query.to_string()
    }

    /// The address of a part of a lesson, from 0, in the embed if there is one.
    pub fn lesson_address(&self, lesson: &LessonSource, part: usize) -> String {
        let Some(Embedding { query: own, .. }) = &self.embedding else {
            return lesson.address(part);
        };
        let (path, query) = lesson.path_and_query(part);
        format!("#/embed/learn{path}?{query}{}{own}", if query.is_empty() { "" } else { "&" })
    }

    /// The same address outside of the embed; none if there is no embed.
    pub fn address_outside(&self, lesson: &LessonSource, part: usize) -> Option<String> {
        self.embedding.as_ref().map(|_| lesson.address(part))
    }
}

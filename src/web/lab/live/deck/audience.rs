//! The link that a lab's slides offer to the audience.

use crate::web::browser::location;
use crate::web::lab::live::LiveLab;
use crate::web::lab::state::reader::is_story;
use crate::web::player::address::packed;
use crate::web::present::story::for_audience;
use quorarium_core::link::{Link, Query};
use quorarium_core::playthrough::story::Place;
use quorarium_engine::protocol::digest::Digest;
use std::cell::OnceCell;
use std::rc::Rc;

/// The link to the start of the run rather than to its current step, so that it stays the same while people copy it.
pub fn address(LiveLab { state, has_story, .. }: &LiveLab) -> String {
    let fragment = location::fragment();
    let (path, mut query) = Query::split(&fragment);
    query.take(&|parameter| parameter.name() == "present");
    let query = match state.sharing.origin.as_ref().and_then(|origin| origin.source.clone()) {
        None if !has_story => query,
        None => {
            let source = Link::parse(&query.to_string()).0.source;
            // A story starts at its first stop by itself.
            let needs_step = source.is_some() && state.run.session().stops().is_empty();
            Link { step: needs_step.then_some(0), source, ..Link::default() }.query()
        }
        source => Link { source, ..Link::default() }.query(),
    };
    location::page() + &query.address(path)
}

/// The link to a story that has no name on the host. It is much shorter than the author's, and ignores detours.
#[derive(Default)]
pub struct StoryLink {
    /// The digest of the cues that the link was made for.
    made_for: Option<u64>,
    address: Rc<OnceCell<String>>,
}

impl StoryLink {
    /// The link, once it has been compressed.
    pub fn follow(&mut self, lab: &LiveLab, place: &Place) -> Option<String> {
        let LiveLab { state, has_story, .. } = lab;
        let cues = Digest::of(&Vec::from_iter(place.cues.iter().map(|it| (it.step, it.caption))));
        if self.made_for.replace(cues) != Some(cues) {
            self.address = Rc::default();
            let has_name = state.sharing.origin.as_ref().is_some_and(|it| it.source.is_some());
            if *has_story && !has_name && is_story(state.run.session()) {
                self.compress(lab);
            }
        }
        self.address.get().cloned()
    }

    fn compress(&self, LiveLab { state, handle, .. }: &LiveLab) {
        let text = for_audience(state.run.session());
        let page = location::page() + &state.path();
        let address = self.address.clone();
        let handle = handle.clone();

        yew::platform::spawn_local(async move {
            if let Ok(link) = packed(&text, Link::default()).await {
                address.get_or_init(|| link.query().address(&page));
                handle.redraw();
            }
        });
    }
}

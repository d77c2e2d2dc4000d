//! Links to a moment of a fleet: read, and kept in the address bar.

use super::*;
use crate::link::{LINK_MAX, Link, Source, TEXT_MAX, quotable};

/// A moment, as an address names it.
#[derive(Default)]
pub struct Wanted {
    pub text: String,
    /// The instant, if it is not the last.
    pub at: Option<Micros>,
    pub range: Option<RangeId>,
    pub view: View,
    pub fingerprint: Option<u64>,
    /// True for a named scenario, which is made to be watched from its end on.
    pub plays: bool,
    /// What was wrong with the address, and is left out.
    pub problems: Vec<String>,
}

/// What is done once the address is made.
pub enum After {
    Nothing,
    Copy,
    /// The moment that it replaces stays in the browser's history.
    Keep(Option<Wanted>),
    /// The page goes there.
    Visit,
    /// The page goes to the lab that was handed a range.
    Lab,
}

pub async fn read(query: &str) -> Wanted {
    let mut wanted = Wanted { text: PRESETS[0].text.to_string(), plays: true, ..Wanted::default() };
    let mut others = Vec::new();
    for pair in query.split('&') {
        match pair.split_once('=') {
            Some(("range", name)) if let Some(range) = RangeId::parse(name) => {
                wanted.range = Some(range)
            }
            Some(("v", name)) if let Some(view) = View::of(name) => wanted.view = view,
            _ => others.push(pair),
        }
    }
    let (link, mut problems) = Link::parse(&others.join("&"));
    if link.is_dark.is_some() {
        browser::set_theme(link.is_dark);
    }
    match link.source {
        Some(Source::Packed(bytes)) => match files::unpack(&bytes, TEXT_MAX).await {
            Ok(text) => (wanted.text, wanted.plays) = (text, false),
            Err(_) => problems
                .push("Couldn't read the scenario in this link. The link is damaged, incomplete or too long.".to_string()),
        },
        Some(Source::Named(name)) => match PRESETS.iter().find(|it| it.name == name) {
            Some(preset) => wanted.text = preset.text.to_string(),
            None => problems.push(format!("There is no scenario named \"{}\".", quotable(&name))),
        },
        Some(Source::File(file)) => match files::fetch_text(&file).await {
            Ok(text) => (wanted.text, wanted.plays) = (text, false),
            Err(problem) => problems.push(problem),
        },
        None => {}
    }
    Wanted { at: link.step.map(Micros), fingerprint: link.fingerprint, problems, ..wanted }
}

pub(super) async fn read_file(file: web_sys::File) -> Message {
    match files::text(&file, TEXT_MAX).await {
        Ok(text) => Message::Came(Wanted { text, ..Wanted::default() }),
        Err(_) => Message::Notice(
            "Couldn't open this file. It is unreadable or larger than 1 MB.".to_string(),
        ),
    }
}

/// Opens the scenario of a lab in a window of its own.
pub(super) async fn open_beside(text: String) -> Message {
    let query = files::pack(&text)
        .await
        .map(|bytes| Link { source: Some(Source::Packed(bytes)), ..Link::default() }.print());
    let Some(query) = query.filter(|it| it.len() <= LINK_MAX) else {
        return Message::Notice(
            "This range's history is too long to fit in a link. Click the Open full page button, and then open the range from that page.".to_string(),
        );
    };
    location::open_beside(&format!("#/lab/raft?{query}"));
    Message::Notice("Opening the lab in a new tab.".to_string())
}

/// The address of a moment; none if it does not fit into a link.
async fn print(moment: Option<Wanted>) -> Option<String> {
    let Wanted { text, at, range, view, fingerprint, .. } = moment?;
    let link = Link {
        source: Some(Source::Packed(files::pack(&text).await?)),
        step: at.map(|it| it.0),
        fingerprint,
        ..Link::default()
    };
    let range = range.map(|it| format!("&range={it}")).unwrap_or_default();
    Some(format!("#/multi-raft?{}&v={view}{range}", link.print())).filter(|it| it.len() <= LINK_MAX)
}

impl FleetPage {
    /// The moment that is shown.
    pub(super) fn address(&self) -> Option<Wanted> {
        let session = self.session.as_ref()?;
        let (text, fingerprint) =
            (session.to_scenario(session.fleet().now()), Some(session.fingerprint()));
        Some(Wanted {
            text,
            at: self.clock.past,
            range: self.selected,
            view: self.view,
            fingerprint,
            ..Wanted::default()
        })
    }

    /// Puts it into the address bar, unless that has a lesson's address.
    pub(super) fn publish(&self, ctx: &Context<Self>, after: After) {
        let (moment, link) = (self.address(), ctx.link().clone());
        // The reader may have left while the text was packed.
        let put = |address: &Option<String>, is_new| {
            let is_here = matches!(Route::parse(&location::fragment()), Route::Fleet { .. });
            address
                .as_ref()
                .filter(|_| is_here)
                .map(|it| location::set_address(it, is_new))
                .is_some()
        };
        yew::platform::spawn_local(async move {
            let address = print(moment).await;
            let say = |notice: &str| link.send_message(Message::Notice(notice.to_string()));
            if let After::Keep(old) = after {
                if put(&print(old).await, false) && put(&address, true) {
                    link.send_message(Message::Kept);
                }
                return;
            }
            put(&address, false);
            match (after, address) {
                (After::Lab, _) => location::visit("#/lab/raft"),
                (After::Visit, Some(address)) => location::visit(&address),
                (After::Copy, Some(address)) => {
                    say(match files::copy(&(location::page() + &address)).await {
                        true => "Copied a link to this point in the run.",
                        false => {
                            "To share this point in the run, copy the link from the address bar."
                        }
                    })
                }
                (After::Copy | After::Visit, None) => say(
                    "This run is too long to fit in a link. To save the run to a file, click Scenarios and then Save run.",
                ),
                _ => {}
            }
        });
    }
}

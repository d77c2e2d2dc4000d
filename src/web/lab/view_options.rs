//! What the reader has chosen to see. None of it is part of the run.

pub use crate::link::View;
use crate::render::target::Target;
pub use crate::web::action::{EventFilter, Panel, Sheet, Spacing};

impl Panel {
    /// The panel that says most about a target.
    fn of(target: Target) -> Panel {
        match target {
            Target::Cell(..) | Target::Variable(..) => Panel::Why,
            _ => Panel::Target,
        }
    }
}

/// All choices.
#[derive(Clone, Debug, PartialEq)]
pub struct ViewOptions {
    /// The view.
    pub view: View,
    /// The spacing of the steps in the space-time view, if the reader chose one.
    pub spacing: Option<Spacing>,
    /// The node that the panel is about.
    pub inspected_node: usize,
    /// The target last pressed.
    pub selected: Option<Target>,
    /// The panel, if it is open.
    pub panel: Option<Panel>,
    /// The sheet that is open.
    pub sheet: Option<Sheet>,
    /// The node that the client's request is for, if it is not the leader.
    pub request_to: Option<usize>,
    /// Heartbeats that change nothing are left out of the events.
    pub hides_heartbeats: bool,
    /// The filter of the events.
    pub event_filter: Option<EventFilter>,
    /// Single keys act.
    pub has_keys: bool,
    /// The stage shows the quorums that elected and committed.
    pub shows_quorums: bool,
    /// The rule whose source is shown, by its id.
    pub source_rule: Option<String>,
    /// The lab is shown to an audience.
    pub is_presenting: bool,
    /// Whether the lab can be presented. The one on the start page cannot.
    pub can_present: bool,
}

impl ViewOptions {
    /// The options of a new lab.
    pub fn new() -> ViewOptions {
        ViewOptions {
            view: View::Stage,
            spacing: None,
            inspected_node: 0,
            selected: None,
            panel: None,
            sheet: None,
            request_to: None,
            hides_heartbeats: false,
            event_filter: None,
            has_keys: true,
            shows_quorums: false,
            source_rule: None,
            is_presenting: false,
            can_present: true,
        }
    }

    /// Selects a target. A panel about another one follows.
    pub fn select(&mut self, target: Target) {
        if let Target::Node(place) | Target::Cell(place, _) | Target::Variable(place, _) = target {
            self.inspected_node = place;
        }
        if matches!(self.panel, Some(Panel::Target | Panel::Why)) {
            self.panel = Some(Panel::of(target));
        }
        self.selected = Some(target);
    }

    /// Opens the panel of a target.
    pub fn open(&mut self, target: Target) {
        self.select(target);
        self.sheet = None;
        self.panel = Some(Panel::of(target));
    }

    /// True if the panel is about this target.
    pub fn is_about(&self, target: Target) -> bool {
        (self.selected, self.panel) == (Some(target), Some(Panel::of(target)))
    }

    /// Opens a panel, or closes it. Asked for by its name, the one of the reasons is about the present step.
    pub fn toggle_panel(&mut self, panel: Panel) {
        let of_thing = self.selected.take_if(|it| panel == Panel::Why && Panel::of(*it) == panel);
        self.panel = (self.panel != Some(panel) || of_thing.is_some()).then_some(panel);
    }

    /// Opens the sheet for a client's request to the node at this place.
    pub fn open_request(&mut self, place: usize) {
        self.request_to = Some(place);
        self.sheet = Some(Sheet::Request);
    }

    /// Opens a sheet, or closes it.
    pub fn toggle_sheet(&mut self, sheet: Sheet) {
        self.request_to = None;
        self.sheet = (self.sheet != Some(sheet)).then_some(sheet);
    }

    /// Shows our source for a rule, or hides it.
    pub fn toggle_source(&mut self, rule: String) {
        let is_shown = self.source_rule.as_ref() == Some(&rule);
        self.source_rule = (!is_shown).then_some(rule);
    }

    /// True if the reader asks why.
    pub fn asks_why(&self) -> bool {
        self.panel == Some(Panel::Why)
    }

    /// Forgets everything that points into the history: another one takes its place.
    pub fn forget_targets(&mut self) {
        let fresh = ViewOptions::new();
        self.selected = fresh.selected;
        self.inspected_node = fresh.inspected_node;
        self.request_to = fresh.request_to;
        self.event_filter = fresh.event_filter;
        self.source_rule = fresh.source_rule;
    }

    /// Closes the sheet, or the panel, or ends the selection.
    pub fn close(&mut self) {
        if self.sheet.take().is_none() && self.panel.take().is_none() {
            self.selected = None;
        }
    }
}

impl Default for ViewOptions {
    fn default() -> ViewOptions {
        ViewOptions::new()
    }
}

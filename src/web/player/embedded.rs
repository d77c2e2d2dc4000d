//! How an embedded player carries out the parent's commands, and what it reports.

use super::component::{Message, Player};
use super::page::Mode;
use crate::language::{in_english, lookup, tr};
use crate::web::action::UiAction;
use crate::web::browser::{self, location};
use crate::web::embed::command::EmbedCommand;
use crate::web::embed::mailbox::{self, FrameCommand, NO_FAULTS, Report};
use crate::web::embed::parent;
use crate::web::keys::Key;
use yew::prelude::*;

/// What the parent has been told, and what it is waiting for.
#[derive(Default)]
pub(super) struct Reported {
    /// The position and the headline that were reported last. It is `None` until the embed is ready.
    position: Option<(u64, String)>,
    notice: String,
    /// Why the parent's last command was rejected.
    refusal: String,
    wants_script: bool,
    /// True once the parent has asked for other content, which will send the reply.
    is_leaving: bool,
}

impl Reported {
    pub fn is_ready(&self) -> bool {
        self.position.is_some()
    }
}

impl Player {
    /// Starts to take the parent's commands.
    pub fn attend(&mut self, ctx: &Context<Self>) {
        let Some(embedding) = ctx.props().page.embedding() else { return };
        mailbox::attend(&ctx.link().callback(Message::Do));
        if embedding.options.fits_content {
            parent::report_height(".player");
        }
    }

    /// Rejects a fault if the embed does not allow faults.
    pub fn check_allowed(&self, ctx: &Context<Self>, action: &UiAction) -> Result<(), String> {
        let is_tame = ctx.props().page.embedding().is_some_and(|it| !it.options.has_faults);
        match action {
            UiAction::Statement(_) if is_tame => Err(lookup(NO_FAULTS).to_string()),
            _ => Ok(()),
        }
    }

    /// Passes Escape to the parent, and also the keys that would step beyond either end, so that a slide deck can go on.
    pub fn hand_back(&self, ctx: &Context<Self>, key: &Key) -> Option<UiAction> {
        ctx.props()
            .page
            .embedding()
            .filter(|_| self.sheet.is_none() && !key.shift && !key.on_slider)?;
        let playhead = self.page.playhead();
        let is_idle = match key.name {
            "Escape" => true,
            "ArrowLeft" | "PageUp" => playhead.is_none_or(|it| it.at <= it.start),
            "ArrowRight" | "PageDown" => playhead.is_none_or(|it| it.at >= it.end),
            _ => false,
        };
        is_idle.then(|| FrameCommand::HandBack(key.name.to_string()).into())
    }

    pub fn run_for_frame(&mut self, ctx: &Context<Self>, command: FrameCommand) {
        match command {
            FrameCommand::HandBack(key) => parent::hand_back(&key),
            FrameCommand::FullScreen => browser::toggle_fullscreen(),
            // A command that arrives early waits until the embed is ready.
            FrameCommand::Wake if !self.reported.is_ready() => {}
            FrameCommand::Wake => {
                let Some(command) = mailbox::next() else { return };
                self.reported.refusal = self.obey(ctx, command).err().unwrap_or_default();
                self.address.changed(ctx);
            }
        }
    }

    fn obey(&mut self, ctx: &Context<Self>, command: EmbedCommand) -> Result<(), String> {
        let is_playing = self.page.playhead().map(|playhead| playhead.is_playing);
        self.notice.clear();
        let action = match command {
            EmbedCommand::Theme(theme) => {
                browser::set_theme(theme.is_dark());
                return Ok(());
            }
            EmbedCommand::State => {
                self.reported.wants_script = true;
                return Ok(());
            }
            EmbedCommand::Show(wanted) => {
                let (name, query) = wanted.split_once('?').unwrap_or((&wanted, ""));
                self.reported.is_leaving = true;
                let embedding = ctx.props().page.embedding();
                embedding
                    .iter()
                    .for_each(|it| location::replace(&it.options.elsewhere(name, query)));
                return Ok(());
            }
            EmbedCommand::Open(text) if self.page.script().is_some() => UiAction::Text(text),
            EmbedCommand::Open(_) => {
                return Err(tr!("This page cannot open scenario text.").to_string());
            }
            EmbedCommand::Act(statement) => UiAction::Statement(statement),
            _ if is_playing.is_none() => {
                return Err(tr!("This page has nothing to play.").to_string());
            }
            EmbedCommand::Step => UiAction::StepBy(1),
            EmbedCommand::Back => UiAction::StepBy(-1),
            EmbedCommand::Seek(position) => UiAction::Seek(position),
            EmbedCommand::Play if is_playing == Some(false) => UiAction::TogglePlay,
            EmbedCommand::Pause if is_playing == Some(true) => UiAction::TogglePlay,
            EmbedCommand::Play | EmbedCommand::Pause => return Ok(()),
        };
        self.perform(ctx, action)
    }

    /// Tells the parent, or the studio, what has happened since the last call.
    pub fn report(&mut self, ctx: &Context<Self>) {
        match &ctx.props().page.mode {
            _ if self.page.is_busy() || self.reported.is_leaving => {}
            Mode::Alone => {}
            Mode::Embedded(_) => self.report_to_parent(ctx),
            Mode::Still(done) => {
                done.emit(in_english(|| self.page.stills()));
                self.reported.is_leaving = true;
            }
        }
    }

    fn report_to_parent(&mut self, ctx: &Context<Self>) {
        let (caption, playhead) =
            (in_english(|| self.page.caption()).unwrap_or_default(), self.page.playhead());
        let (step, last, time, playing) = playhead
            .map(|it| (it.at, it.end, it.time.unwrap_or_default(), it.is_playing))
            .unwrap_or_default();
        let report = Report {
            protocol: caption.protocol,
            title: &caption.title,
            step,
            last,
            time: time.0 as f64 / 1_000.0,
            branch: "main",
            fingerprint: self.page.fingerprint().map(|it| format!("{it:016x}")).unwrap_or_default(),
            playing,
        };
        let reported = &mut self.reported;
        if !reported.is_ready() {
            report.post_ready();
            ctx.link().send_message(Message::Do(FrameCommand::Wake.into()));
        }
        // Time passes in every frame, so while it does, only a new headline is reported.
        let is_new = |(at, headline): &(u64, String)| {
            *headline != caption.headline || (*at != step && (!playing || time.0 == 0))
        };
        if reported.position.as_ref().is_none_or(is_new) {
            report.post_step((&caption.headline, &caption.why, &caption.cite));
            reported.position = Some((step, caption.headline.clone()));
        }
        if std::mem::replace(&mut reported.notice, self.notice.clone()) != self.notice
            && !self.notice.is_empty()
        {
            mailbox::problem(&self.notice);
        }
        let script =
            std::mem::take(&mut reported.wants_script).then(|| self.page.script()).flatten();
        report.answer(&std::mem::take(&mut reported.refusal), script.as_deref());
    }
}

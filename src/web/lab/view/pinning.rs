//! Puts tags and bubbles next to what they are about. It measures the drawn shapes, so it works for every picture and zoom.

use quorarium_core::picture::parts::target::Target;
use quorarium_engine::protocol::cluster::NodeSet;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

/// The room for the arrow between an element and its anchor, and the least distance to the stage's edge, in pixels.
const GAP: f64 = 9.0;
const MARGIN: f64 = 4.0;

/// How far a dotted line reaches beyond the outermost links that it crosses, in pixels.
const OVERHANG: f64 = 56.0;

/// How much worse it is to cover the anchor itself than anything else.
const ANCHOR_WEIGHT: f64 = 10.0;

/// The share of an anchor's width and height that its body takes. The rest is room for a halo.
const BODY_SHARE: f64 = 0.8;

/// A message is so small that an element can hide all of it, which is as bad as covering this many square pixels of anything else.
const HIDDEN_MESSAGE: f64 = 3_000.0;

/// The shapes that an element should not cover.
const OBSTACLES: &str = "[data-key^=node-], [data-key^=client-], [data-key^=log-], .few-ranges :is(.node, .client, text), [data-key^=members], .role-label, .network-labels text, .band .cell, .flow text, .flow .writes";

/// These count only in a still picture, because an element that dodged them in flight would be hard to hit.
const MESSAGES: &str = "[data-key^=message-]";
const CARDS: &str = ".docked";

#[derive(Clone, PartialEq)]
pub enum Anchor {
    /// The first of these that is drawn.
    FirstOf(Vec<Target>),
    /// The shape with this key if the picture has one, and otherwise the target.
    Shape(&'static str, Target),
    /// The middle of the links between two sides.
    Between([NodeSet; 2]),
    /// An end of a dotted line across those links.
    Cut([NodeSet; 2]),
}

/// A rectangle on the stage, by its center and its size.
#[derive(Clone, Copy, Default)]
struct Area {
    x: f64,
    y: f64,
    width: f64,
    height: f64,
}

impl Area {
    fn point(x: f64, y: f64) -> Area {
        Area { x, y, ..Area::default() }
    }

    fn distance(&self, other: &Area) -> f64 {
        length(self.x - other.x, self.y - other.y)
    }

    fn overlap(&self, other: &Area) -> f64 {
        let shared = |distance: f64, one: f64, other: f64| {
            ((one + other) / 2.0 - distance.abs()).min(one).min(other).max(0.0)
        };
        shared(self.x - other.x, self.width, other.width)
            * shared(self.y - other.y, self.height, other.height)
    }
}

/// Places the stage's `.pinned` elements, which are in the order of their anchors.
pub fn place<'a>(stage: &HtmlElement, anchors: impl Iterator<Item = &'a Anchor>, is_still: bool) {
    let stage = Stage(stage);
    let areas = |selector| Vec::from_iter(stage.all(selector).map(|shape| stage.area(&shape)));
    let [messages, cards] =
        [MESSAGES, CARDS].map(|selector| if is_still { areas(selector) } else { Vec::new() });
    let mut obstacles = areas(OBSTACLES);
    obstacles.extend(cards);

    for (element, anchor) in stage.all(".pinned").zip(anchors) {
        let spots = match anchor {
            Anchor::FirstOf(targets) => {
                Vec::from_iter(targets.iter().find_map(|target| stage.area_of(*target)))
            }
            Anchor::Shape(key, target) => {
                Vec::from_iter(stage.area_at(key).or(stage.area_of(*target)))
            }
            Anchor::Between(sides) => Vec::from_iter(stage.border(sides).map(|ends| middle(&ends))),
            Anchor::Cut(sides) => stage.border(sides).map_or(Vec::new(), |ends| {
                if let Some(line) = element.previous_element_sibling() {
                    stretch(&line, &ends);
                    // The line ends outside the cluster, where other words may begin.
                    obstacles.push(stage.area(&line));
                    obstacles.extend(areas("svg text"));
                }
                ends.to_vec()
            }),
        };

        let best = stage.best_place(stage.area(&element), &spots, &obstacles, &messages);
        let _ = element.set_attribute("data-side", best.map_or("nowhere", |(side, _)| side));
        if let Some((_, area)) = best {
            set(
                &element,
                [
                    ("left", area.x - area.width / 2.0, "px"),
                    ("top", area.y - area.height / 2.0, "px"),
                ],
            );
            obstacles.push(area);
        }
    }
}

/// The ends of the dotted line between two sides, in the stage's own pixels.
pub fn dotted_line(stage: &HtmlElement, sides: &[NodeSet; 2]) -> Option<[(f64, f64); 2]> {
    Some(Stage(stage).border(sides)?.map(|end| (end.x, end.y)))
}

struct Stage<'a>(&'a HtmlElement);

impl Stage<'_> {
    fn all(&self, selector: &str) -> impl Iterator<Item = Element> + use<> {
        let found = self.0.query_selector_all(selector).into_iter();
        found.flat_map(|list| {
            (0..list.length()).filter_map(move |index| list.get(index)?.dyn_into().ok())
        })
    }

    /// The bounds of an element in the stage's own pixels, which a slide enlarges.
    fn area(&self, element: &Element) -> Area {
        let (own, stage) = (element.get_bounding_client_rect(), self.0.get_bounding_client_rect());
        let zoom = stage.width().max(1.0) / f64::from(self.0.offset_width().max(1));
        Area {
            x: (own.left() + own.width() / 2.0 - stage.left()) / zoom,
            y: (own.top() + own.height() / 2.0 - stage.top()) / zoom,
            width: own.width() / zoom,
            height: own.height() / zoom,
        }
    }

    fn area_at(&self, key: &str) -> Option<Area> {
        Some(self.area(&self.all(&format!("[data-key=\"{key}\"]")).next()?))
    }

    fn area_of(&self, target: Target) -> Option<Area> {
        let area = self.area_at(&target.to_string())?;
        Some(if matches!(target, Target::Link(..)) { Area::point(area.x, area.y) } else { area })
    }

    /// The ends of a straight line that crosses all links between two sides.
    fn border(&self, sides: &[NodeSet; 2]) -> Option<[Area; 2]> {
        let [near, far] = sides.map(|side| {
            Vec::from_iter(side.iter().filter_map(|node| self.area_of(Target::Node(node.index()))))
        });
        let crossings =
            Vec::from_iter(near.iter().flat_map(|from| far.iter().map(|to| middle(&[*from, *to]))));

        // The line joins the two crossings that are farthest apart. It crosses a single link at a right angle.
        let pairs = crossings.iter().flat_map(|from| crossings.iter().map(move |to| [*from, *to]));
        let [from, to] = pairs.max_by_key(|[from, to]| from.distance(to) as u64)?;
        let (x, y) = match from.distance(&to) < 1.0 {
            true => (middle(&near).y - middle(&far).y, middle(&far).x - middle(&near).x),
            false => (to.x - from.x, to.y - from.y),
        };

        // No stroke could start at an end that lies outside the stage.
        let within = |at: f64, room: i32| at.min(f64::from(room) - MARGIN).max(MARGIN);
        let beyond = |end: Area, sign: f64| {
            let share = sign * OVERHANG / length(x, y).max(1.0);
            Area::point(
                within(end.x + x * share, self.0.offset_width()),
                within(end.y + y * share, self.0.offset_height()),
            )
        };
        Some([beyond(from, -1.0), beyond(to, 1.0)])
    }

    /// The side of a spot on which an element covers the least, and its area there.
    fn best_place(
        &self,
        own: Area,
        spots: &[Area],
        obstacles: &[Area],
        messages: &[Area],
    ) -> Option<(&'static str, Area)> {
        let within = |at: f64, size: f64, room: i32| {
            at.min(f64::from(room) - MARGIN - size / 2.0).max(MARGIN + size / 2.0)
        };
        let sides =
            [("above", 0.0, -1.0), ("left", -1.0, 0.0), ("right", 1.0, 0.0), ("below", 0.0, 1.0)];

        let places = spots.iter().flat_map(|spot| {
            let body =
                Area { width: spot.width * BODY_SHARE, height: spot.height * BODY_SHARE, ..*spot };
            sides.map(|(side, right, down)| {
                let x = spot.x + right * ((spot.width + own.width) / 2.0 + GAP);
                let y = spot.y + down * ((spot.height + own.height) / 2.0 + GAP);
                let area = Area {
                    x: within(x, own.width, self.0.offset_width()),
                    y: within(y, own.height, self.0.offset_height()),
                    ..own
                };

                // An element that the edge has pushed aside no longer points at its anchor, but it may close the gap.
                let shift = |distance: f64, direction: f64| {
                    (distance.abs() - GAP * direction.abs()).max(0.0)
                };
                let pushed =
                    shift(area.x - x, right) * own.height + shift(area.y - y, down) * own.width;
                let covered: f64 = obstacles.iter().map(|obstacle| area.overlap(obstacle)).sum();
                let hidden = messages.iter().filter(|message| area.overlap(message) > 0.0).count();
                let covered = covered + HIDDEN_MESSAGE * hidden as f64;
                (pushed + covered + area.overlap(&body) * ANCHOR_WEIGHT, side, area)
            })
        });
        places.min_by_key(|(cost, ..)| *cost as u64).map(|(_, side, area)| (side, area))
    }
}

fn middle(areas: &[Area]) -> Area {
    let mean = |of: fn(&Area) -> f64| areas.iter().map(of).sum::<f64>() / areas.len() as f64;
    Area::point(mean(|area| area.x), mean(|area| area.y))
}

fn length(x: f64, y: f64) -> f64 {
    (x * x + y * y).sqrt()
}

fn stretch(line: &Element, [from, to]: &[Area; 2]) {
    let width = from.distance(to).max(1.0);
    let [cosine, sine] = [to.x - from.x, to.y - from.y].map(|side| side / width * 1_000.0);
    set(
        line,
        [
            ("left", from.x, "px"),
            ("top", from.y, "px"),
            ("width", width, "px"),
            ("--cos", cosine, ""),
            ("--sin", sine, ""),
        ],
    );
}

/// The page's security policy forbids a `style` attribute, but not this.
fn set<const N: usize>(element: &Element, properties: [(&str, f64, &str); N]) {
    let Some(element) = element.dyn_ref::<HtmlElement>() else { return };
    for (name, value, unit) in properties {
        let _ = element.style().set_property(name, &format!("{}{unit}", value.round() as i32));
    }
}

//! Parts of the page that are drawn again only when their value has changed.

use std::any::Any;
use std::rc::Rc;
use yew::prelude::*;
use yew::virtual_dom::{Key, VComp};

/// A part as a plain value: equal values look the same.
pub trait Memo: PartialEq + 'static {
    fn draw(&self) -> Html;
}

/// A part with its type erased: every component costs a few kilobytes of download, so all parts share one.
trait DynMemo: Any {
    fn draw(&self) -> Html;
    fn is(&self, other: &dyn DynMemo) -> bool;
}

impl<P: Memo> DynMemo for P {
    fn draw(&self) -> Html {
        Memo::draw(self)
    }
    fn is(&self, other: &dyn DynMemo) -> bool {
        (other as &dyn Any).downcast_ref::<P>() == Some(self)
    }
}

#[derive(Clone, Properties)]
struct KeptProps {
    part: Rc<dyn DynMemo>,
}

impl PartialEq for KeptProps {
    fn eq(&self, other: &Self) -> bool {
        self.part.is(&*other.part)
    }
}

struct MemoComponent;

impl Component for MemoComponent {
    type Message = ();
    type Properties = KeptProps;

    fn create(_ctx: &Context<Self>) -> Self {
        MemoComponent
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        ctx.props().part.draw()
    }
}

/// Draws a part, and leaves it alone while it stays equal.
pub fn memo(part: impl Memo) -> Html {
    place(None, Rc::new(part))
}

/// The same in a list, where the key identifies it.
pub fn memo_keyed(key: impl Into<Key>, part: impl Memo) -> Html {
    place(Some(key.into()), Rc::new(part))
}

fn place(key: Option<Key>, part: Rc<dyn DynMemo>) -> Html {
    VComp::new::<MemoComponent>(Rc::new(KeptProps { part }), key).into()
}

//! The plot of an experiment among the prose. Its code is fetched when a lesson first shows one.

use crate::web::browser::StyleSheet;
use crate::web::experiments;
use crate::web::widgets::loader::{Show, loader};
use quorarium_engine::translation::tr;
use yew::prelude::*;

pub fn experiment(text: &str) -> Html {
    let failed = |problem: &str, retry: Callback<MouseEvent>| {
        html! {
            <p class="astray" role="alert">
                { problem }{ " " }<button type="button" class="btn" onclick={retry}>{ tr!("Retry") }</button>
            </p>
        }
    };
    let text = AttrValue::from(text.to_string());
    let plot = loader(text.to_string(), Html::default(), failed, move || {
        let text = text.clone();
        async move {
            let loaded = (experiments::CODE.load)().await;
            Box::new(move |styles: &mut Vec<_>| {
                let loaded = loaded.map_err(|_| tr!("Couldn't load this plot."))?;
                styles.push(StyleSheet::new(loaded.style));
                Ok((loaded.code.figure)(text))
            }) as Show
        }
    });
    html! { <div class="experiment">{ plot }</div> }
}

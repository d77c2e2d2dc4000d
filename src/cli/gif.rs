//! Encodes an animation as a GIF, in which each frame holds only the pixels that have changed.

mod changed_frame;

use super::output::progress;
use super::png::{Fonts, failed};
use changed_frame::changed_frame;
use gif::{Encoder, Frame, Repeat};
use quorarium_core::story::handout::animation::Animation;

pub fn encode(animation: &Animation, scale: u8) -> Result<Vec<u8>, String> {
    let fonts = Fonts::new()?;
    let scaled = |length: u32| u16::try_from(length * u32::from(scale)).map_err(failed);
    let (width, height) = (scaled(animation.size().width)?, scaled(animation.size().height)?);
    let mut encoder = Encoder::new(Vec::new(), width, height, &[]).map_err(failed)?;
    encoder.set_repeat(Repeat::Infinite).map_err(failed)?;

    let frames = animation.frames();
    let mut before = vec![0; 4 * usize::from(width) * usize::from(height)];
    for (svg, duration) in progress(Some(frames.len() as u64), "frames").wrap_iter(frames) {
        let pixels = fonts.rasterize(&svg, scale)?.take();
        let frame = changed_frame(&before, &pixels, width);
        let delay = u16::try_from(duration / 10).unwrap_or(u16::MAX);
        encoder.write_frame(&Frame { delay, ..frame }).map_err(failed)?;
        before = pixels;
    }
    fonts.check_complete()?;
    encoder.into_inner().map_err(failed)
}

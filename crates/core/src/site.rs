//! What makes a site of the program: links, static pages, summaries, the manual, and the data for other sites.

pub mod link;

//! Tests of the public interface.

mod authors;
mod containers;
mod events;
mod helpers;
mod json_formats;
mod properties;
mod repeats;
mod samples;
mod texts;
mod whatsapp;

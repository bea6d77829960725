//! Tests of the public interface.

mod containers;
mod helpers;
mod json_formats;
mod properties;
mod samples;
mod whatsapp;

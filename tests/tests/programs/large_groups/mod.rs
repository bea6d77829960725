//! Groups at their full size. A few members run the real programs, and the others are generated.
//!
//! `POSTHOUSE_PEOPLE` lowers the number of generated people, so that the tests can be tried with debug builds.

mod announcement;
mod browser;
mod company;
mod growth;
mod invitation;

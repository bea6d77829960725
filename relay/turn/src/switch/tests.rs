//! Tests of the switch, with a virtual clock.

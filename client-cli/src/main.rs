//! The `posthouse` program.

fn main() {
    posthouse_cli::main();
}

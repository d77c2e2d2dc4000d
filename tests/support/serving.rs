//! A running `quorarium serve` or `quorarium open`.

use std::io::{BufRead, BufReader};
use std::process::{Child, Command, Stdio};

/// The program is stopped when this is dropped.
pub struct Serving {
    process: Child,
    /// The address that it printed.
    pub address: String,
}

impl Serving {
    /// Starts the program on a free port, with the web app from a folder.
    pub fn start(mut command: Command, arguments: &[&str], page: &str) -> Serving {
        command.args(arguments).args(["--port", "0", "--page", page]).stdout(Stdio::piped());
        let mut serving = Serving { process: command.spawn().unwrap(), address: String::new() };
        let lines = BufReader::new(serving.process.stdout.take().unwrap()).lines();
        let address = |line: String| {
            line.split(' ').find(|word| word.starts_with("http://")).map(str::to_string)
        };
        serving.address =
            lines.map_while(Result::ok).find_map(address).expect("the program prints its address");
        serving
    }
}

impl Drop for Serving {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

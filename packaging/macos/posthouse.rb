# The formula for Homebrew. `packaging/homebrew` fills in the source of a release.
class Posthouse < Formula
  desc "End-to-end-encrypted, federated chat for the terminal and the desktop"
  homepage "@HOME@"
  url "@URL@"
  sha256 "@SHA256@"
  license any_of: ["Apache-2.0", "MIT"]

  depends_on "pkgconf" => :build
  depends_on "rust" => :build
  depends_on :macos
  depends_on "openssl@3"

  def install
    ENV["OPENSSL_NO_VENDOR"] = "1"
    ENV["OPENSSL_DIR"] = Formula["openssl@3"].opt_prefix
    ENV["AWS_LC_SYS_NO_JITTER_ENTROPY"] = "0"
    system "cargo", "install", *std_cargo_args(path: "client-cli")
    system "cargo", "install", *std_cargo_args(path: "desktop")

    contents = prefix/"Posthouse.app/Contents"
    inreplace "packaging/macos/Info.plist", "@VERSION@", version.to_s
    contents.install "packaging/macos/Info.plist"
    (contents/"Resources").install "packaging/macos/posthouse.icns"
    (contents/"MacOS").install bin/"posthouse-desktop"
    bin.write_exec_script opt_prefix/"Posthouse.app/Contents/MacOS/posthouse-desktop"

    generate_completions_from_executable(bin/"posthouse", "completions")
    man1.mkpath
    system bin/"posthouse", "man", man1
  end

  def caveats
    <<~TEXT
      To add Posthouse to your applications and let it open invite links:
        ln -s #{opt_prefix}/Posthouse.app /Applications
    TEXT
  end

  test do
    assert_match version.to_s, shell_output("#{bin}/posthouse --version")
    assert_match version.to_s, shell_output("#{bin}/posthouse-desktop --version")
  end
end

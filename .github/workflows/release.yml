# Makes a draft release from a tag: docs/develop/releasing.md.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  checks:
    uses: ./.github/workflows/ci.yml

  packages:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    # The oldest system that the packages are for, because they need its C library or a newer one. No cache: what is released
    # is built from the sources alone.
    container: rust:1.100-bookworm
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - name: Check that tag, version and changelog agree
        run: |
          mkdir -p target/release-files
          packaging/release-notes "$GITHUB_REF_NAME" "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_REF_NAME" \
            >target/release-files/notes.md
      - name: Build the packages and the image
        run: |
          packaging/deb --out target/release-files/assets
          packaging/image --out target/release-files/assets
          packaging/exe --out target/release-files/assets
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          packaging/web --out target/release-files/assets
          packaging/homebrew --out target/release-files/assets "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
      - name: Install the packages, and start each program
        run: |
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends ./target/release-files/assets/*.deb
          for program in posthouse-relay posthouse posthouse-desktop; do
            test "$("$program" --version)" = "$program ${GITHUB_REF_NAME#v}"
          done
      - uses: actions/upload-artifact@v7
        with:
          name: release
          path: target/release-files
          if-no-files-found: error

  # The tests of `.ci/cross`, with the very files that are released.
  packed:
    needs: packages
    strategy:
      fail-fast: false
      matrix:
        part: [packed_web, packed_windows]
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    container:
      image: rust:1.100-bookworm
      options: --privileged --init --shm-size=8g
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          name: release
          path: target/release-files
      - name: Prepare the container
        run: |
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          rustup component add clippy
          mv target/release-files/assets target/packages
      - run: .ci/run --long ${{ matrix.part }}

  # What Wine cannot show. There is no relay for Windows.
  windows:
    needs: packages
    runs-on: windows-2025
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          name: release
      - name: Install, use each program, and remove
        run: |
          $installer = Start-Process (Get-Item assets/*-setup.exe) /S -Wait -PassThru
          if ($installer.ExitCode -ne 0) { throw "the installer ended with $($installer.ExitCode)" }
          $folder = "$env:LOCALAPPDATA\Programs\Posthouse"
          foreach ($program in "posthouse", "posthouse-desktop") {
            $version = (& "$folder\$program.exe" --version | Out-String).Trim()
            if ($version -ne "$program $($env:GITHUB_REF_NAME.Substring(1))") { throw "$program says: $version" }
          }

          $env:POSTHOUSE_HOME = (New-Item -ItemType Directory "$env:RUNNER_TEMP\profiles").FullName
          Copy-Item -Recurse tests\released\a1bf9d2f\alice $env:POSTHOUSE_HOME
          $env:POSTHOUSE_PASSPHRASE = "the passphrase of alice"
          $chats = & "$folder\posthouse.exe" --profile alice --json chats --offline | Out-String
          if ($LASTEXITCODE -ne 0 -or $chats -notmatch "bob@") { throw "a released vault does not open: $chats" }

          $printed = "$env:RUNNER_TEMP\address.txt"
          Start-Process "$folder\posthouse-desktop.exe" --no-window -RedirectStandardOutput $printed
          foreach ($attempt in 1..600) {
            if ($address = Get-Content $printed) { break }
            Start-Sleep -Milliseconds 100
          }
          if (-not $address) { throw "the desktop app printed no address" }
          $page = curl.exe --fail --silent --show-error $address | Out-String
          if ($page -notmatch "Posthouse") { throw "the desktop app does not serve its page: $page" }
          $quit = Start-Process "$folder\posthouse-desktop.exe" --quit -Wait -PassThru
          if ($quit.ExitCode -ne 0) { throw "the desktop app does not quit" }

          Start-Process "$folder\uninstall.exe" /S -Wait
          if (Test-Path $folder) { throw "$folder is still there" }

  macos:
    runs-on: macos-15
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - name: Install the tools
        run: |
          rustup default 1.100
          brew install bash coreutils findutils gnu-sed grep
          for tools in coreutils findutils gnu-sed grep; do echo "$(brew --prefix "$tools")/libexec/gnubin"; done >>"$GITHUB_PATH"
      - run: packaging/app --out target/release-files/assets
      - name: Unpack the bundle, and start each program
        run: |
          unzip -q target/release-files/assets/*.zip -d target/unpacked
          codesign --verify --deep --strict target/unpacked/Posthouse.app
          for program in posthouse posthouse-desktop; do
            test "$("target/unpacked/Posthouse.app/Contents/MacOS/$program" --version)" = "$program ${GITHUB_REF_NAME#v}"
          done
      - uses: actions/upload-artifact@v7
        with:
          name: release-macos
          path: target/release-files
          if-no-files-found: error

  # The only job that may write. It runs no code of the project or of its dependencies.
  draft:
    needs: [checks, packages, packed, windows, macos]
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          pattern: release*
          merge-multiple: true
      - name: Write the checksums
        working-directory: assets
        run: sha256sum -- * >../SHA256SUMS && mv ../SHA256SUMS .
      - name: Create the draft
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          gh release create "$GITHUB_REF_NAME" assets/* --repo "$GITHUB_REPOSITORY" --verify-tag --draft \
            --title "Posthouse ${GITHUB_REF_NAME#v}" --notes-file notes.md

# The releases that `make verify` compares with, oldest first. The CRDs are compared with every release, because their
# objects are stored. Go names, flags, commands and chart values are compared only with the last one.
releases:
  - {version: "0.1", commit: 67aaa7a9005213397fdcbcd62f648d998ee116a4}
  - {version: "0.2", commit: 79ad6a13766c9e87d55a54a7ae8c4a27050dbe24}
  - {version: "0.3", commit: af6fa7c6cc204adf676ae59a2a26ecbeb39b9b99}
  - {version: "0.4", commit: b19fb5dc0f4fb46a3fd13f55ffe9c671a73c0f27}
  - {version: "0.5", commit: 56eceee31ee4ab1b81a6ff91d21f4baa36d6df69}
  - {version: "0.6", commit: 91b01a0b978e5cf634b4a02db202945bd8482374}
  - {version: "0.7", commit: 7e22d4632b6ab74f6170ecb6a85e6032e18bdb6d}
  - {version: "0.8", commit: 51cc065ecd156ec6bad2d7d4b440a8c08fccd8c0}
  - {version: "0.9", commit: b3560e61344cd8e8f9790932936940d59e14d85c}
  - {version: "0.10", commit: 5ffbf453cfc9bc79a793dbf8b399bfd276b5eeb5}
  - {version: "0.11", commit: d197091449dbf348f4b23c18f37cb9c24a0dfe43}

# An exception accepts incompatible changes, written as `make verify` prints them. Its changelog key quotes the upgrade
# step in CHANGELOG.md that tells users what to do.
exceptions: []

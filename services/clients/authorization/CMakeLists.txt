# Signatures and the gate through which every service accepts user commands.
cohort_add_library(gate LAYER services
  SOURCES chain.cpp chain.h cipher.cpp cipher.h gate.cpp gate.h password.cpp password.h seal.cpp seal.h session_file.cpp session_file.h workstation.h
  DEPS base wire
  EXTERNAL OpenSSL::Crypto ${COHORT_ARGON2} fmt::fmt)

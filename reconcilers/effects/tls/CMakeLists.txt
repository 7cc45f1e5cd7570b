esaas_library(esaas_tls
  SOURCES authority.cc bcrypt.cc
  DEPS esaas_base
  PRIVATE_DEPS OpenSSL::Crypto crypt)

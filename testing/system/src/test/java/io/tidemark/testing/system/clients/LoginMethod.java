package io.tidemark.testing.system.clients;

/** The ways in which a client can prove who it is over TLS. */
enum LoginMethod {
    /** By its certificate, without SASL. */
    CERTIFICATE("SSL"), //
    PLAIN("PLAIN"), //
    SCRAM_SHA_256("SCRAM-SHA-256"), //
    SCRAM_SHA_512("SCRAM-SHA-512"), //
    OAUTHBEARER("OAUTHBEARER");

    private final String label;

    LoginMethod(String label) {
        this.label = label;
    }

    /** Whether this is one of the two mechanisms with salted hashes. */
    boolean isScram() {
        return this == SCRAM_SHA_256 || this == SCRAM_SHA_512;
    }

    /** Returns the name of the mechanism, or SSL for a certificate. */
    @Override
    public String toString() {
        return label;
    }
}

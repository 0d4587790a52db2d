package io.tidemark.common.quota;

/**
 * The clients whose usage is counted together: those of a user, those with a client id, or those with both.
 *
 * @param user the name of the principal; empty if the user does not matter
 * @param clientId empty if the client id does not matter
 */
public record MeteredClients(String user, String clientId) {}

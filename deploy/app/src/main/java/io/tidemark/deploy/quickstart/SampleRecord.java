package io.tidemark.deploy.quickstart;

/**
 * A record that the quickstart writes and reads back.
 *
 * @param number its position among all written records, from 0; sent in a header
 * @param key the name of a Debian package
 * @param value the description of the package, a JSON object
 */
record SampleRecord(int number, String key, String value) {}

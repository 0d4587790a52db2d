package io.tidemark.broker.rest.write;

import io.tidemark.broker.rest.call.JsonSlice;

/** A key or a value as a request has it. */
record SubmittedField(FieldEncoding encoding, JsonSlice data) {}

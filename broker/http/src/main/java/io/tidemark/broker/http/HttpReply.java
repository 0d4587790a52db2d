package io.tidemark.broker.http;

import java.nio.ByteBuffer;
import java.util.Map;

/** The response to a call. The listener adds the length of the body, which it only reads. */
public record HttpReply(int status, Map<String, String> headers, ByteBuffer body) {}

/**
 * Protobuf schemas, behind {@code ProtobufSchema}. Wire's syntax tree is the form between all others:
 *
 * <pre>
 *   text       -- ProtoReader --+            +-- ProtoPrinter ------------------- canonical text
 *                               +-- syntax --+-- ProtoNormalizer, ProtoPrinter -- normalized text
 *   descriptor -- Decompiler ---+    tree    +-- ProtoCompiler, ProtoLinker ----- descriptor
 * </pre>
 *
 * <p>Comparisons and payloads use only the descriptor. Objects with mutable state last for one call.
 */
@NullMarked
package io.tidemark.common.schema.protobuf;

import org.jspecify.annotations.NullMarked;

package io.tidemark.broker.console.web;

import com.fasterxml.jackson.databind.JsonNode;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.tidemark.broker.http.HttpApplication;
import io.tidemark.broker.http.HttpCall;
import io.tidemark.broker.http.HttpCaller;
import io.tidemark.broker.http.HttpReply;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.registry.RegistryExchange;
import io.tidemark.common.admin.registry.RegistryResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** Calls the REST API of this node's registry without a connection, as the user of the console. Blocks. */
record LocalRegistry(HttpApplication registry, HttpCaller caller,
        AtomicLong leftBytes) implements RegistryExchange {
    @Override
    public RegistryResponse send(String method, String path, @Nullable JsonNode body)
            throws CommandException {
        QueryStringDecoder target = new QueryStringDecoder(path);
        List<String> segments = Stream.of(target.rawPath().split("/", -1)).skip(1)
                .map(QueryStringDecoder::decodeComponent).toList();
        HttpReply reply = registry.handle(new HttpCall(caller, method, segments, target.parameters(),
                Map.of("content-type", "application/json", "confluent-accept-unknown-properties", "true"),
                body == null ? "" : body.toString())).join();
        RegistryResponse response = RegistryResponse.of("this node", reply.status(),
                Utils.toArray(reply.body()), reply.headers().containsKey(RegistryResponse.STALE_HEADER));
        String message = response.body().path("message").asText();
        if (reply.status() == 403)
            throw new CommandException(message, new AuthorizationException(message));
        if (leftBytes.addAndGet(-reply.body().remaining()) < 0)
            throw new CommandException("The schemas are too large for the console; use the command line");
        return response;
    }
}

package io.tidemark.broker.rest.client;

import io.tidemark.broker.rest.call.RestError;
import io.tidemark.common.status.Delegation;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.jspecify.annotations.Nullable;

/** A topic that a user asks for, by its name or else by its id. */
public record TopicQuery(Delegation user, @Nullable String name, Uuid id) {
    public static TopicQuery byName(Delegation user, String name) {
        if (!Topic.isValid(name))
            throw RestError.malformed("'" + name + "' is not a valid name of a topic.");
        return new TopicQuery(user, name, Uuid.ZERO_UUID);
    }

    public static TopicQuery byId(Delegation user, Uuid id) {
        return new TopicQuery(user, null, id);
    }

    MetadataRequestTopic toRequest() {
        return new MetadataRequestTopic().setName(name).setTopicId(id);
    }

    @Override
    public String toString() {
        return "topic " + (name == null ? "with the id " + id : name);
    }
}

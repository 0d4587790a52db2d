package io.tidemark.broker.operation;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.tidemark.broker.api.ClientAccess;
import io.tidemark.common.metadata.image.TopicsImage;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/**
 * Removes from an operation's result the topics that a client may not describe. It walks the fields by their descriptors, so
 * that a new field is covered too: a message with a field "topic" is left out, and any other text is withheld if
 * it names such a topic. Counts of the whole node stay. Immutable.
 *
 * @param topics of the newest metadata
 */
public record VisibleStatus(ClientAccess client, TopicsImage topics) {
    public static final String WITHHELD = "(withheld: it names a topic that you may not describe)";

    /** The fields of text that never name a topic. */
    private static final Set<String> WITHOUT_TOPICS = Set.of("missing_right", "directory", "group", "user",
            "client_id", "address", "quota", "listener", "subject", "event");

    /** The places where a name can begin or end in a text, such as in {@code prefix/orders_eu-0}. */
    private static final Pattern WORD = Pattern.compile("[a-zA-Z0-9]+|[._-]");
    private static final int MAX_NAME_CHARS = 249;

    @SuppressWarnings("unchecked")
    public <P extends Message> P of(P part) {
        return (P) filter(part);
    }

    public boolean mayDescribe(String topic) {
        return client.may(AclOperation.DESCRIBE, ResourceType.TOPIC, topic);
    }

    private Message filter(Message message) {
        Message.Builder visible = message.newBuilderForType();
        message.getAllFields().forEach((field, value) -> {
            if (field.isRepeated())
                ((List<?>) value).stream().filter(this::isVisible)
                        .forEach(each -> visible.addRepeatedField(field, filter(field, each)));
            else if (isVisible(value))
                visible.setField(field, filter(field, value));
        });
        return visible.build();
    }

    private Object filter(FieldDescriptor field, Object value) {
        return switch (value) {
            case Message message when topicOf(message) == null -> filter(message);
            case String text when !WITHOUT_TOPICS.contains(field.getName()) && namesHiddenTopic(text) ->
                WITHHELD;
            default -> value;
        };
    }

    private boolean isVisible(Object value) {
        String topic = value instanceof Message message ? topicOf(message) : null;
        return topic == null || mayDescribe(topic);
    }

    private static @Nullable String topicOf(Message message) {
        FieldDescriptor field = message.getDescriptorForType().findFieldByName("topic");
        return field == null ? null : message.getField(field).toString();
    }

    /** Looks up each sequence of words, which takes the same time for any number of topics. */
    public boolean namesHiddenTopic(String text) {
        List<MatchResult> words = WORD.matcher(text).results().toList();
        for (int first = 0; first < words.size(); first++) {
            String name = "";
            for (int last = first; last < words.size() && name.length() < MAX_NAME_CHARS
                    && words.get(last).start() == words.get(first).start() + name.length(); last++) {
                name = text.substring(words.get(first).start(), words.get(last).end());
                if (topics.topic(name) != null && !mayDescribe(name))
                    return true;
            }
        }
        return false;
    }
}

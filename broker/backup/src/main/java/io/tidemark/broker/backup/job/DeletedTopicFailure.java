package io.tidemark.broker.backup.job;

/** The topic that a job was using has been deleted. */
public final class DeletedTopicFailure extends TransientFailure {
    private static final long serialVersionUID = 1;

    public DeletedTopicFailure(String topic) {
        super("The topic " + topic + " was deleted.");
    }
}

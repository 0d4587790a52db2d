package io.tidemark.broker.console.web;

/** The data of a template. A public record {@code topics.TopicList} is the one parameter of {@code topics/TopicList.jte}. */
public interface View {
    default String template() {
        String folder = getClass().getPackageName();
        return folder.substring(folder.lastIndexOf('.') + 1) + "/" + getClass().getSimpleName() + ".jte";
    }
}

package io.tidemark.replication.objectstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.replication.objectstore.ObjectStore.Content;
import io.tidemark.replication.objectstore.ObjectStore.StoredObject;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The tests that every {@link ObjectStore} passes. */
public interface ObjectStoreContract {
    /** The store under test, empty at the beginning of a test. */
    ObjectStore store();

    /** A size of an object that the store transfers in several parts. */
    int largeBytes();

    @Test
    default void anObjectIsReadBackWholeOrInPart() throws IOException {
        store().put("orders/0/1.log", text("0123456789"));
        assertThat(read("orders/0/1.log", 0, 10)).isEqualTo("0123456789");
        assertThat(read("orders/0/1.log", 3, 4)).isEqualTo("3456");
        assertThat(read("orders/0/1.log", 9, 1)).isEqualTo("9");
    }

    @Test
    default void aConditionalPutReplacesNothing() throws IOException {
        assertThat(store().exists("a/b")).isFalse();
        store().putIfAbsent("a/b", text("first"));
        store().putIfAbsent("a/b", text("second"));
        assertThat(read("a/b", 0, 10)).isEqualTo("first");
        assertThat(store().exists("a/b")).isTrue();
    }

    @Test
    default void aReadEndsWhereTheObjectEnds() throws IOException {
        store().put("a", text("0123456789"));
        assertThat(read("a", 8, 100)).isEqualTo("89");
        assertThat(read("a", 10, 5)).isEmpty();
        assertThat(read("a", 100, 5)).isEmpty();
        assertThat(read("a", 2, 0)).isEmpty();
    }

    @Test
    default void aPartIsReadIntoABufferOfTheCaller() throws IOException {
        store().put("a", text("0123456789"));
        ByteBuffer target = ByteBuffer.allocateDirect(7);
        store().read("a", 7, target);
        store().read("a", 1, target);
        assertThat(StandardCharsets.UTF_8.decode(target.flip()).toString()).isEqualTo("7891234");
    }

    @Test
    default void anObjectMayBeEmpty() throws IOException {
        store().put("a", text(""));
        assertThat(read("a", 0, 10)).isEmpty();
        assertThat(list("")).extracting(StoredObject::size).containsExactly(0L);
    }

    @Test
    default void aLargeObjectIsReadBackWhole() throws IOException {
        BytesContent content = BytesContent.random(1, largeBytes());
        store().put("a/large", content);
        assertThat(store().read("a/large", 0, largeBytes() + 1)).isEqualTo(ByteBuffer.wrap(content.bytes()));
        int position = largeBytes() - 1000;
        assertThat(store().read("a/large", position, 10))
                .isEqualTo(ByteBuffer.wrap(content.bytes(), position, 10));
    }

    @Test
    default void aSecondObjectOfTheSameNameReplacesTheFirst() throws IOException {
        store().put("a", text("the first"));
        store().put("a", text("2nd"));
        assertThat(read("a", 0, 100)).isEqualTo("2nd");
        assertThat(list("")).hasSize(1);
    }

    @Test
    default void aMissingObjectIsToldFromAnError() throws IOException {
        store().put("orders/0/1.log", text("a"));
        assertThatThrownBy(() -> store().read("orders/0/2.log", 0, 10))
                .isInstanceOf(NoSuchFileException.class);
        assertThatThrownBy(() -> store().read("other/0/2.log", 0, 0)).isInstanceOf(NoSuchFileException.class);
    }

    @Test
    default void aFailedUploadLeavesNothing() throws IOException {
        for (int size : List.of(1000, largeBytes())) {
            assertThatThrownBy(() -> store().put("a", new BrokenContent(size, size / 2)))
                    .isInstanceOf(IOException.class).hasMessageContaining("the disk is gone");
        }
        assertThat(names("")).doesNotContain("a");
    }

    @Test
    default void aContentThatIsShorterThanItsSizeIsNotStored() throws IOException {
        Content shrunk = new Content() {
            @Override
            public long size() {
                return 10;
            }

            @Override
            public void read(ByteBuffer target, long position) {
                text("0123").read(target, position);
            }
        };
        assertThatThrownBy(() -> store().put("a", shrunk)).isInstanceOf(IOException.class)
                .hasMessageContaining("ends before its size, 10 bytes");
        assertThat(names("")).doesNotContain("a");
    }

    @Test
    default void aListingIsInTheOrderOfNames() throws IOException {
        List<String> names = List.of("a-b/1", "a.b", "a/0/1", "a/0/2", "a/1", "a0", "b/0/1");
        for (String name : names.reversed())
            store().put(name, text(name));
        assertThat(names("")).containsExactlyElementsOf(names);
        assertThat(list("")).allSatisfy(each -> {
            assertThat(each.size()).isEqualTo(each.name().length());
            assertThat(each.modifiedMs()).isNotNegative();
        });
    }

    @Test
    default void aListingHasTheNamesThatBeginWithThePrefix() throws IOException {
        for (String name : List.of("a/0/1", "a/0/2", "a/01/1", "a/1/1", "ab", "b"))
            store().put(name, text(name));
        assertThat(names("a/0/")).containsExactly("a/0/1", "a/0/2");
        assertThat(names("a/0")).containsExactly("a/0/1", "a/0/2", "a/01/1");
        assertThat(names("a/0/2")).containsExactly("a/0/2");
        assertThat(names("a")).containsExactly("a/0/1", "a/0/2", "a/01/1", "a/1/1", "ab");
        assertThat(names("c/")).isEmpty();
    }

    @Test
    default void deletedObjectsAreGoneAndMissingOnesIgnored() throws IOException {
        for (String name : List.of("a/0/1", "a/0/2", "a/1/1"))
            store().put(name, text(name));
        store().delete(List.of());
        store().delete(List.of("a/0/1", "a/0/3", "c/0/1", "a/1/1"));
        assertThat(names("")).containsExactly("a/0/2");
        store().put("a/1/1", text("again"));
        assertThat(names("")).containsExactly("a/0/2", "a/1/1");
    }

    @Test
    default void moreObjectsThanARequestTakesAreListedAndDeleted() throws IOException {
        List<String> names = IntStream.range(0, 1003).mapToObj("a/%04d"::formatted).toList();
        for (String name : names)
            store().put(name, text("1"));
        assertThat(names("a/")).isEqualTo(names);
        store().delete(names);
        assertThat(names("")).isEmpty();
    }

    private String read(String name, long position, int length) throws IOException {
        return StandardCharsets.US_ASCII.decode(store().read(name, position, length)).toString();
    }

    private Collection<StoredObject> list(String prefix) throws IOException {
        List<StoredObject> found = new ArrayList<>();
        store().list(prefix, found::add);
        return found;
    }

    private List<String> names(String prefix) throws IOException {
        return list(prefix).stream().map(StoredObject::name).toList();
    }

    private static BytesContent text(String text) {
        return new BytesContent(text.getBytes(StandardCharsets.US_ASCII));
    }

    /** A content that cannot be read from some position on. */
    record BrokenContent(long size, long readable) implements Content {
        @Override
        public void read(ByteBuffer target, long position) throws IOException {
            if (position + target.remaining() > readable)
                throw new IOException("the disk is gone");
            target.position(target.limit());
        }
    }
}

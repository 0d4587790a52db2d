package io.tidemark.common.system;

import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;

/** Describes a failure: the message of a file system's exception is only a file's name. */
public final class IoReason {
    private IoReason() {}

    /** Returns a short description, with the file if it is known. */
    public static String of(Exception e) {
        return switch (e) {
            case AccessDeniedException denied ->
                denied.getFile() + ": permission denied for the user " + System.getProperty("user.name");
            case NoSuchFileException missing -> missing.getFile() + " does not exist";
            case FileAlreadyExistsException file -> file.getFile() + " exists, but is not a directory";
            case NotDirectoryException file -> file.getFile() + " is not a directory";
            case FileSystemLoopException loop -> loop.getFile() + " is a loop of symbolic links";
            case FileSystemException other when other.getReason() != null ->
                other.getFile() + ": " + other.getReason();
            case Exception other when other.getMessage() != null -> other.getMessage();
            case Exception other -> other.getClass().getSimpleName();
        };
    }
}

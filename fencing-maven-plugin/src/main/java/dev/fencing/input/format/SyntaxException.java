package dev.fencing.input.format;

/** A file is not valid in its format. */
public final class SyntaxException extends Exception {

    private static final long serialVersionUID = 1L;

    private final int offset;

    SyntaxException(String message, int offset) {
        super(message);
        this.offset = offset;
    }

    /** Returns the position of the error in the file. */
    public int offset() {
        return offset;
    }
}

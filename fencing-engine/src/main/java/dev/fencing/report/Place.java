package dev.fencing.report;

/**
 * A source position in lines and columns.
 *
 * @param path the file, relative to the project, with forward slashes
 * @param line counted from 1
 * @param column in UTF-16 units, counted from 1
 * @param endLine the line of its end; at least {@code line}
 * @param endColumn the column after its last character
 * @param source the line that it begins in, without its end; of a very long line, the part around the column
 * @param sourceColumn the column within {@code source}, counted from 1
 */
public record Place(String path, int line, int column, int endLine, int endColumn, String source, int sourceColumn) {

    /** Characters of a line that are kept on each side of the column. */
    private static final int CONTEXT = 500;

    static Place of(String path, Lines lines, int start, int end) {
        int line = lines.line(start);
        int column = lines.column(start);
        CharSequence whole = lines.view(line);
        int from = Math.max(0, column - CONTEXT);
        String source = whole.subSequence(from, Math.min(whole.length(), column + CONTEXT))
                .toString();
        return new Place(path, line, column, lines.line(end), lines.column(end), source, column - from);
    }

    @Override
    public String toString() {
        return path + ":" + line + ":" + column;
    }
}

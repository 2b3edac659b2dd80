package dev.fencing.sql.xml;

import dev.fencing.sql.SqlText;
import java.util.List;

/** Converts XML comments to SQL comments, so that an allowance works in both. */
public final class XmlComments {

    private static final String OPENING = "<!--";

    private static final String WHOLE_FILE = "allow-file";

    private XmlComments() {}

    /** Returns the comments directly before the child at {@code index}, as SQL comments. */
    public static SqlText before(List<XmlNode> children, int index) {
        int first = index;
        while (first > 0 && isCommentOrSpace(children.get(first - 1))) {
            first--;
        }
        SqlText.Builder comments = SqlText.builder();
        for (XmlNode node : children.subList(first, index)) {
            if (node instanceof XmlNode.Comment comment) {
                comments.append(sql(comment));
            }
        }
        return comments.build();
    }

    /** Returns the file-wide allowances, which must precede the root's first child element. */
    public static SqlText ofFile(List<XmlNode> children) {
        SqlText.Builder comments = SqlText.builder();
        for (XmlNode child : children) {
            if (child instanceof XmlNode.Element) {
                break;
            }
            if (child instanceof XmlNode.Comment comment && comment.text().contains(WHOLE_FILE)) {
                comments.append(sql(comment));
            }
        }
        return comments.build();
    }

    public static SqlText sql(XmlNode.Comment comment) {
        String text = comment.text().replace("*/", "* ");
        int leading = text.length() - text.stripLeading().length();
        return SqlText.builder()
                .appendAt("/* ", comment.start())
                .append(text.substring(leading), comment.start() + OPENING.length() + leading)
                .appendAt(" */\n", comment.end())
                .build();
    }

    private static boolean isCommentOrSpace(XmlNode node) {
        return node instanceof XmlNode.Comment
                || (node instanceof XmlNode.Text text && text.text().text().isBlank());
    }
}

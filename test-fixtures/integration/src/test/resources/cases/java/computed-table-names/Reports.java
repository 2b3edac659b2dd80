package cases.computednames;

import java.util.HashMap;
import java.util.Map;
import org.springframework.jdbc.core.JdbcTemplate;

public class Reports {
    private static final String SUMMARY = "sales_summary";

    JdbcTemplate jdbc;

    // expect: none
    public void clear(Target.Draft draft) {
        jdbc.update("DELETE FROM " + draft.getName());
        jdbc.update("DELETE FROM " + Templates.quote(draft.getName()));
    }

    // expect: UnverifiableWrite
    public void clearAny(Target target) {
        jdbc.update("DELETE FROM " + target.getName());
    }

    // expect: UnverifiableWrite
    public void clearCopy(Target.Copy copy) {
        jdbc.update("DELETE FROM " + copy.getName());
    }

    // expect: UnverifiableWrite
    public void clearBackup(Target.Backup backup) {
        jdbc.update("DELETE FROM " + backup.getName());
    }

    // expect: UnverifiableWrite
    public void clearHistory(Target.History history) {
        jdbc.update("DELETE FROM " + history.getName());
    }

    // expect: UnverifiableWrite
    public void clearRenamed(Target.Renamed renamed) {
        jdbc.update("DELETE FROM " + renamed.getName());
    }

    // expect: UnverifiableWrite
    public void clearEither(Target.Draft draft, Target other, boolean isDraft) {
        jdbc.update("DELETE FROM " + (isDraft ? draft.getName() : other.getName()));
    }

    // expect: UnverifiableWrite
    public void clearWithoutSuffix(Target.Draft draft) {
        jdbc.update("DELETE FROM " + draft.getName().replaceFirst("_draft$", ""));
    }

    // expect: UnverifiableWrite
    public void clearPart(Target.Draft draft) {
        jdbc.update("DELETE FROM " + draft.getName().substring(0, 9));
    }

    // expect: UnverifiableWrite
    public void clearReplaced(Target.Draft draft) {
        jdbc.update("DELETE FROM " + draft.getName().replace("_draft", ""));
    }

    // expect: UnverifiableWrite
    public String edited(Target target) {
        return ("DELETE FROM " + target.getName()).replaceAll("#.*", "") + " WHERE total = 0";
    }

    // expect: UnverifiableWrite
    public String withEditedAssignments(Target target, String column) {
        StringBuilder assignments = new StringBuilder(" SET " + column + " = ?,");
        assignments.deleteCharAt(assignments.lastIndexOf(","));
        return new StringBuilder("UPDATE ").append(target.getName()).append(assignments).toString();
    }

    // expect: none
    public void archiveDrafts(Target.Draft draft) {
        archive(draft, "total = 0");
        archive(draft, "total < 0");
    }

    private void archive(Target.Draft draft, String condition) {
        jdbc.update("DELETE FROM " + draft.getName() + " WHERE " + condition);
    }

    public void archiveCopies(Target.Copy copy) {
        // expect: UnverifiableWrite
        archiveCopy(copy, "total = 0");
    }

    private void archiveCopy(Target.Copy copy, String condition) {
        jdbc.update("DELETE FROM " + copy.getName() + " WHERE " + condition);
    }

    public void archiveBoth(Target.Draft draft, Target other) {
        // expect: UnverifiableWrite
        archivePair(draft, other, "total = 0");
    }

    private void archivePair(Target.Draft draft, Target other, String condition) {
        jdbc.update("DELETE FROM " + draft.getName() + " WHERE " + condition);
        jdbc.update("DELETE FROM " + other.getName() + " WHERE " + condition);
    }

    // expect: none
    public String ofConstant() {
        return Templates.fill("DELETE FROM ${table} WHERE total = 0", "table", SUMMARY);
    }

    // expect: none
    public String ofDraft(Target.Draft draft, String day) {
        return Templates.fill(
                "DELETE FROM ${table} WHERE day = '${day}'",
                Map.of("table", Templates.quote(draft.getName()), "day", day));
    }

    // expect: none
    public String withoutLastComma(Target.Draft draft, String[] columns) {
        String sql = "UPDATE " + draft.getName() + " SET total = 0, ";
        if (columns.length > 0) {
            for (String column : columns) {
                sql += column + " = 0, ";
            }
            sql = Templates.withoutEnd(sql, ",") + ", ";
        }
        sql += "closed = 1 WHERE total < 0";
        return sql;
    }

    // expect: UnverifiableWrite
    public String withoutEndOfName(Target.Draft draft) {
        return Templates.withoutEnd("DELETE FROM " + draft.getName(), "_draft") + " WHERE total = 0";
    }

    // expect: UnverifiableWrite
    public String ofTheFencedTable() {
        return Templates.fill("DELETE FROM ${table} WHERE total = 0", "table", "inventory");
    }

    // expect: UnverifiableWrite
    public String ofAnotherPlaceholder() {
        return Templates.fill("DELETE FROM ${table} WHERE kind = '${kind}'", "kind", SUMMARY);
    }

    // expect: UnverifiableWrite
    public String ofAnyTarget(Target target) {
        return Templates.fill("DELETE FROM ${table} WHERE total = 0", "table", target.getName());
    }

    // expect: UnverifiableWrite
    public String ofAChangedMap(Map<String, String> settings) {
        Map<String, String> values = new HashMap<>();
        values.put("table", SUMMARY);
        values.putAll(settings);
        return Templates.fill("DELETE FROM ${table} WHERE total = 0", values);
    }
}

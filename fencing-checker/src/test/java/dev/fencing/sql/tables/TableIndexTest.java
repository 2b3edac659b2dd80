package dev.fencing.sql.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.NotEmpty;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TableIndexTest {

    private static final String WITHOUT_LEASE_KIND = "fencing-tables 1\nclaim\t\tjobs\tepoch\tstatus\tclaimed\tseen\n";

    @Test
    void writesOneLinePerTable() {
        String text = TableIndex.write(TableOptions.parse("app.inventory:writer_epoch:STRICT:seq", "jobs"));
        assertThat(text.lines())
                .containsExactly(
                        "fencing-tables 1",
                        "fenced\tapp\tinventory\twriter_epoch\tSTRICT\tseq\t",
                        "claim\t\tjobs\tlease_epoch\tstatus\tclaimed\tlease_expires_at");
    }

    @Property(tries = 200)
    void declarationsSurviveARoundTrip(
            @ForAll @NotEmpty String table,
            @ForAll @NotEmpty String column,
            @ForAll @Size(min = 1, max = 3) List<@NotEmpty String> statuses) {
        Declarations declarations = new Declarations(
                List.of(new FencedTable(
                        TableName.of(table),
                        column,
                        FencedTable.Comparison.REENTRANT,
                        Optional.of(column),
                        Optional.of("com.shop.Stock"))),
                List.of(new ClaimTable(
                        TableName.of("app", table),
                        column,
                        column,
                        statuses.stream()
                                .map(status -> status.replace('\n', ' '))
                                .toList(),
                        column)));
        assertThat(TableIndex.read(TableIndex.write(declarations))).isEqualTo(declarations);
    }

    @ParameterizedTest
    @CsvSource({"EXPIRY, expiry", "HEARTBEAT, heartbeat"})
    void declaredLeaseKindAddsOneLineAndSurvivesARoundTrip(ClaimTable.LeaseKind kind, String line) {
        Declarations declared = TableOptions.parse("", "jobs:epoch:status:claimed:seen:-:-:" + kind);
        String text = TableIndex.write(declared);

        assertThat(text).isEqualTo(WITHOUT_LEASE_KIND + line + "\t\tjobs\t\t\t\t\n");
        assertThat(TableIndex.read(text)).isEqualTo(declared);
        assertThat(TableIndex.read(text).claims().get(0).leaseKind()).isEqualTo(kind);
    }

    @Test
    void aTicketAddsOneLineAndSurvivesARoundTrip() {
        Declarations declared = TableOptions.parse("", "jobs:ticket=epoch:status:claimed:seen");
        String text = TableIndex.write(declared);

        assertThat(text).isEqualTo(WITHOUT_LEASE_KIND + "ticket\t\tjobs\t\t\t\t\n");
        assertThat(TableIndex.read(text)).isEqualTo(declared);
        assertThat(declared.claims().get(0).hasTicket()).isTrue();
    }

    @Test
    void indexWithoutLeaseKindKeepsTheReleasedFormat() {
        Declarations declared = TableOptions.parse("", "jobs:epoch:status:claimed:seen");

        assertThat(TableIndex.write(declared)).isEqualTo(WITHOUT_LEASE_KIND);
        assertThat(TableIndex.read(WITHOUT_LEASE_KIND)).isEqualTo(declared);
    }

    @Test
    void theNameInAMappingSurvivesARoundTrip() {
        TableName declared = TableName.of("userwallet");
        EntityName entity = new EntityName(
                Optional.of(Identifier.parse("billing")), Identifier.parse("`UserWallet`"), false, EntityName.Kind.JPA);
        Declarations read = TableIndex.read(
                TableIndex.write(TableOptions.parse("userwallet", "").withEntities(Map.of(declared, entity))));

        assertThat(read.entity(declared)).contains(entity);
        assertThat(Naming.of(List.of(), true, false).apply(read, List.of()).names())
                .containsExactly(TableName.of("user_wallet"));
    }

    @Test
    void unknownLineIsRejected() {
        assertThatThrownBy(() -> TableIndex.read("fencing-tables 1\nguarded\tapp\tinventory\te\tSTRICT\t\t\n"))
                .isInstanceOf(DeclarationException.class)
                .hasMessageContaining("'guarded app inventory e STRICT")
                .hasMessageContaining("use the same version of Fencing in all modules");
        assertThatThrownBy(() -> TableIndex.read("fencing-tables 2\n")).isInstanceOf(DeclarationException.class);
        assertThatThrownBy(() -> TableIndex.read("")).isInstanceOf(DeclarationException.class);
    }

    @Test
    void declaredKeySurvivesARoundTripAndAMerge() {
        String jobs = "jobs:lease_epoch:status:claimed:lease_expires_at";
        Declarations keyed = TableIndex.read(TableIndex.write(TableOptions.parse("", jobs + ":Tenant|job_no")));
        Declarations plain = TableOptions.parse("", jobs);

        assertThat(keyed.claims().get(0).keyColumns()).containsExactly("tenant", "job_no");
        assertThat(List.of(plain.and(keyed), keyed.and(plain))).containsOnly(keyed);
        assertThatThrownBy(() -> keyed.and(TableOptions.parse("", jobs + ":id")))
                .hasMessageContaining("declared twice");
        assertThatThrownBy(() -> TableOptions.parse("", jobs + ":tenant|")).hasMessageContaining("not a column name");
    }
}

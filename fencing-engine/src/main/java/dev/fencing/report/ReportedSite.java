package dev.fencing.report;

import dev.fencing.finding.WriteSite;
import java.util.Comparator;

/** A write to a declared table, with its place in lines and columns. */
public record ReportedSite(WriteSite site, Lines lines) {

    static final Comparator<ReportedSite> ORDER = Comparator.comparing(
                    (ReportedSite s) -> s.site().path())
            .thenComparingInt(s -> s.site().start())
            .thenComparing(s -> s.site().table())
            .thenComparing(s -> s.site().kind())
            .thenComparing(s -> s.site().status())
            .thenComparing(s -> s.site().note());

    /** Returns the position, computed on demand because a dump can have millions of writes. */
    public Place place() {
        return Place.of(site.path(), lines, site.start(), site.start());
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ReportedSite reported && site.equals(reported.site);
    }

    @Override
    public int hashCode() {
        return site.hashCode();
    }
}

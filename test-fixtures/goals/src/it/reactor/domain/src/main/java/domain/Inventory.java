package domain;

import dev.fencing.annotations.FencedTable;

@FencedTable
public record Inventory(Long id) {}

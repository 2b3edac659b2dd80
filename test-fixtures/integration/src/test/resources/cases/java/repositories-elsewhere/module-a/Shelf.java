package store;

public record Shelf(Long id) {}

package shop;

public record Job(long id, long parcelId) {}

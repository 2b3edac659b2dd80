package store;

public interface Notes extends Base<Note> {}

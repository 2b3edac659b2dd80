package shop;

public interface JobMapper {
    int update(java.util.Map<String, Object> job);
}

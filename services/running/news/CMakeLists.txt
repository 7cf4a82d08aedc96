cohort_add_library(news_service LAYER news_service
  SOURCES service.cpp service.h
  DEPS base wire task client tools service_member)

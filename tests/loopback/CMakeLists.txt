# Real sockets, real threads and real TLS on the loopback interface. A new file is picked up.
file(GLOB sources CONFIGURE_DEPENDS group_*.cpp)
if(sources)
  hauberk_test(loopback_group loopback ${sources} net/raw_socket.cpp ../support/slow_disk.cpp)  # whole groups, through the public face
endif()

file(GLOB sources CONFIGURE_DEPENDS net/*.cpp)
hauberk_test(loopback_net loopback ${sources})  # transports

file(GLOB sources CONFIGURE_DEPENDS hostile/*.cpp)
hauberk_test(loopback_hostile loopback ${sources} net/raw_socket.cpp net/party.cpp)  # a group under attack

file(GLOB sources CONFIGURE_DEPENDS streams/*.cpp)
hauberk_test(loopback_streams loopback ${sources})  # what goes beside the ordered stream

file(GLOB sources CONFIGURE_DEPENDS service/*.cpp)
hauberk_test(loopback_service loopback ${sources})  # replicated services

file(GLOB sources CONFIGURE_DEPENDS asio/*.cpp)
hauberk_test(loopback_asio loopback ${sources})  # programs on Boost.Asio

file(GLOB sources CONFIGURE_DEPENDS process/*.cpp)
hauberk_test(loopback_process loopback ${sources} net/raw_socket.cpp)  # a program that forks or ends with groups open

configure_file(weights.cmake weights.cmake @ONLY)
set_property(DIRECTORY APPEND PROPERTY TEST_INCLUDE_FILES ${CMAKE_CURRENT_BINARY_DIR}/weights.cmake)
